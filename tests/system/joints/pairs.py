"""Chooses the rows of a test so that every two features meet in all four combinations of on and off."""
import itertools
import math
from collections.abc import Sequence


def make_rows(features: Sequence[str]) -> list[set[str]]:
    """Returns the features that are on in each row. The first row has all of them.

    Each feature is off in its own set of the other rows. All sets have the same size, so none contains another.
    Each has more than half of those rows, so every two sets intersect.
    """
    others = 3
    while math.comb(others, others // 2 + 1) < len(features):
        others += 1
    off_in = dict(zip(features, itertools.combinations(range(1, others + 1), others // 2 + 1)))
    return [{name for name in features if row not in off_in[name]} for row in range(others + 1)]


def missing_pairs(features: Sequence[str], rows: Sequence[set[str]]) -> list[tuple[str, bool, str, bool]]:
    """Returns each combination of two features that no row has."""
    return [(first, first_on, second, second_on)
            for first, second in itertools.combinations(features, 2)
            for first_on, second_on in itertools.product((True, False), repeat=2)
            if not any((first in row, second in row) == (first_on, second_on) for row in rows)]
