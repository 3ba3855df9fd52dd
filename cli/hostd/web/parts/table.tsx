// A table with labelled columns. It draws one page of rows, so its cost does not grow with the cluster.
// On a narrow screen, each row becomes a card that repeats the labels.
import { h, Fragment } from "preact";
import type { ComponentChildren } from "preact";
import { useMemo, useState } from "preact/hooks";
import { byName, number, say, text, type Word } from "../words";

export type Column<T> = [title: Word, cell: (row: T) => ComponentChildren, className?: string];

/** The value by which each sortable column orders the rows. */
export type SortKeys<T> = Partial<Record<Word, (row: T) => string | number>>;

interface Sorting {
  sortable: string[];
  column?: Word;
  direction?: "ascending" | "descending";
  /** Switches from ascending to descending order, and then back to the default order. */
  toggle: (column: Word) => void;
}

export function useSorting<T>(rows: T[], keys: SortKeys<T>): [T[], Sorting] {
  const [{ column, direction }, set] = useState<Pick<Sorting, "column" | "direction">>({});
  const sorted = useMemo(() => {
    if (!column) return rows;
    const sign = direction === "ascending" ? 1 : -1;
    return rows.map((row) => ({ row, key: keys[column]!(row) }))
      .sort((a, b) => sign * (typeof a.key === "number" ? a.key - Number(b.key) : byName(a.key, String(b.key))))
      .map(({ row }) => row);
  }, [rows, column, direction]);
  const toggle = (next: Word) => set(next !== column ? { column: next, direction: "ascending" } : direction === "ascending" ? { column, direction: "descending" } : {});
  return [sorted, { sortable: Object.keys(keys), column, direction, toggle }];
}

/** Returns the rows of the current page, and the controls that select another page. A new `selection` starts at the first page. */
export function usePage<T>(rows: T[], size: number, selection = ""): [T[], ComponentChildren] {
  const [chosen, choose] = useState({ selection, page: 0 });
  if (chosen.selection !== selection) choose({ selection, page: 0 });
  const wanted = chosen.page, set = (page: number) => choose({ selection, page });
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
  sorting?: Sorting;
  /** Identifies the search that selected the rows. */
  filter?: string;
}

export function Table<T>({ name, columns, rows, keyOf, attributesOf, empty = "table.no_match", pageSize = 50, sorting, filter }: Props<T>) {
  const [page, pager] = usePage(rows, pageSize, `${filter} ${sorting?.column} ${sorting?.direction}`);
  if (!rows.length) return <p class="empty">{say(empty)}</p>;
  const shown = columns.filter((one): one is Column<T> => one !== false);
  const header = ([title, , className]: Column<T>) => (
    <th scope="col" class={className} aria-sort={sorting?.column === title ? sorting.direction : undefined}>
      {sorting?.sortable.includes(title) ? <button class="sort" onClick={() => sorting.toggle(title)}>{say(title)}</button> : say(title)}
    </th>
  );
  return (
    <Fragment>
      <table class={`data ${name}`}>
        <thead><tr>{shown.map(header)}</tr></thead>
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
