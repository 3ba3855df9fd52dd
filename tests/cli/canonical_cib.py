"""Converts a CIB to lines that are equal for two documents with the same meaning."""
import xml.etree.ElementTree as ElementTree
from collections.abc import Iterator

SECTIONS = "crm_config nodes resources constraints fencing-topology op_defaults rsc_defaults alerts acls tags status".split()
# The order of the children of these elements has no meaning.
UNORDERED = {"constraints", "operations", "cluster_property_set", "instance_attributes", "meta_attributes", "utilization", "nodes",
             "acls", "fencing-topology"}


def lines_of(node: ElementTree.Element, depth: int = 0) -> Iterator[str]:
    """Yields one line for the element and one for each descendant."""
    attributes = " ".join(f'{name}="{value}"' for name, value in sorted(node.attrib.items()))
    yield f"{'  ' * depth}<{node.tag}{' ' if attributes else ''}{attributes}>"
    children = list(node)
    if node.tag == "configuration":
        children = sorted((child for child in children if len(child)), key=lambda child: [*SECTIONS, child.tag].index(child.tag))
    elif node.tag in UNORDERED:
        children.sort(key=lambda child: (child.tag, child.get("id") or ""))
    else:  # Attribute sets may come before or after the other children, and an empty list of operations has no meaning.
        children = [child for child in children if child.tag != "operations" or len(child)]
        children.sort(key=lambda child: child.tag if child.tag in UNORDERED else "~")
    for child in children:
        yield from lines_of(child, depth + 1)


def canonical(text: str, section: str = "configuration") -> list[str]:
    """Returns the lines of a top-level section."""
    return [line for element in ElementTree.fromstring(text).findall(section) for line in lines_of(element)]
