"""Figures: a name, ours, the peer's, a unit, and which way is better. One line each, as `make bench` promises."""
import statistics


def digits(value):
    if value is None:
        return "-"
    return f"{value:.0f}" if abs(value) >= 100 else f"{value:.3g}"


def ratio(ours, peer, more_is_better):
    if ours is None or peer is None or ours <= 0 or peer <= 0:
        return None
    return ours / peer if more_is_better else peer / ours


class LowerBound(float):
    """The time after which a measurement was given up."""


class Series:
    """Several measurements of one figure on both sides, taken in turns. The medians count."""

    def __init__(self, name, unit, more_is_better):
        self.name, self.unit, self.more_is_better = name, unit, more_is_better
        self.values = {"ours": [], "peer": []}

    def add(self, side, value):
        self.values[side].append(value)

    def median(self, side):
        values = self.values[side]
        if not values:
            return None
        middle = statistics.median(values)
        # A measurement that was given up could have raised the median, unless it is above the middle ones already.
        is_bound = any(isinstance(value, LowerBound) and value <= statistics.median_high(values) for value in values)
        return LowerBound(middle) if is_bound else middle

    def line(self):
        ours, peer = self.median("ours"), self.median("peer")
        is_ours_bound = isinstance(ours, LowerBound)
        r = None if is_ours_bound else ratio(ours, peer, self.more_is_better)
        above = ">" if isinstance(peer, LowerBound) else ""
        return f"{self.name} ours {'>' * is_ours_bound}{digits(ours)} peer {above}{digits(peer)} {self.unit} ratio {'-' if r is None else f'{above}{r:.2f}'}"
