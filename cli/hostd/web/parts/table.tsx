// A table with labelled columns. It draws one page of rows, so its cost does not grow with the cluster.
// On a narrow screen, each row becomes a card that repeats the labels.
import { h, Fragment } from "preact";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { number, say, text, type Word } from "../words";

export type Column<T> = [title: Word, cell: (row: T) => ComponentChildren, className?: string];

/** Returns the rows of the current page, and the controls that select another page. */
export function usePage<T>(rows: T[], size: number): [T[], ComponentChildren] {
  const [wanted, set] = useState(0);
  if (rows.length <= size) return [rows, null];
  const last = Math.ceil(rows.length / size) - 1, page = Math.min(wanted, last);
  const shown = rows.slice(page * size, (page + 1) * size);
  return [shown, (
    <div class="pager">
      <span role="status">{say("table.range", { first: number(page * size + 1), last: number(page * size + shown.length), all: number(rows.length) })}</span>
      <button disabled={page === 0} onClick={() => set(page - 1)}>{say("table.previous")}</button>
      <button disabled={page === last} onClick={() => set(page + 1)}>{say("table.next")}</button>
    </div>
  )];
}

interface Props<T> {
  /** The CSS class of the table. */
  name: string;
  /** The first column is the row header. A column that is `false` is left out. */
  columns: (Column<T> | false)[];
  rows: T[];
  /** Identifies a row, so that the keyboard focus stays on it when the order changes. */
  keyOf: (row: T) => string;
  attributesOf?: (row: T) => object;
  empty?: Word;
  pageSize?: number;
}

export function Table<T>({ name, columns, rows, keyOf, attributesOf, empty = "table.no_match", pageSize = 50 }: Props<T>) {
  const [page, pager] = usePage(rows, pageSize);
  if (!rows.length) return <p class="empty">{say(empty)}</p>;
  const shown = columns.filter((one): one is Column<T> => one !== false);
  return (
    <Fragment>
      <table class={`data ${name}`}>
        <thead><tr>{shown.map(([title, , className]) => <th scope="col" class={className}>{say(title)}</th>)}</tr></thead>
        <tbody>
          {page.map((row) => (
            <tr key={keyOf(row)} data-row tabIndex={-1} {...attributesOf?.(row)}>
              {shown.map(([title, cell, className], index) => {
                const content = cell(row);
                return index ? <td class={className} data-label={text(title)}>{content !== "" && content}</td> : <th scope="row" class={className}>{content}</th>;
              })}
            </tr>
          ))}
        </tbody>
      </table>
      {pager}
    </Fragment>
  );
}

/** Returns the column for the buttons of each row. */
export const actionColumn = <T,>(buttons: (row: T) => ComponentChildren): Column<T> =>
  ["column.actions", (row) => <span class="acts">{buttons(row)}</span>, "buttons"];
