"""A metro's daily files of gate rows. Each card rides to work and back, and every tenth card is linked."""

import dataclasses
import datetime
import pathlib
from collections.abc import Sequence

from place import Failed
from rides import MICROGRAMS_PER_M

STATIONS, HOP_M = 300, 900  # on one line
RUSH_HOURS, RUSH_S, RIDE_S = (6, 16), 18_000, 1_500
HEADER = "deal_date,close_date,card_no,deal_value,deal_type,company_name,car_no,station,conn_mark,deal_money,equ_no\n"
MAP = """methodology = "metro-shenzhen@1"
region = "440300"
operator = "SZT"
zone = "Asia/Shanghai"
columns = { account = "card_no", number = ["card_no", "deal_date"], start = "deal_date", end = "deal_date" }
gates = { column = "deal_type", entry = "地铁入站", exit = "地铁出站" }
inputs.distance_m = { from = "station", to = "station", table = "distances.csv" }
"""
DISTANCES = "from,to,metres\n" + "".join(f"车站{n},车站{n + 1},{HOP_M}\n" for n in range(STATIONS))


def card_of(rider: int) -> int:
    return 6_880_000_000 + rider * 7_919 % 1_000_000_007


def hops_of(rider: int) -> int:
    return 3 + rider % 13


@dataclasses.dataclass
class GateFiles:
    folder: pathlib.Path
    riders: int
    days: Sequence[datetime.date]

    def __post_init__(self) -> None:
        self.linked = range(0, self.riders, 10)
        self.rides = 2 * len(self.linked)  # a day

    def of(self, day: datetime.date) -> pathlib.Path:
        """Written on first use."""
        file = self.folder / f"gates-{day}.csv"
        if not file.exists():
            self.write(day, file.with_suffix(".part"))
            file.with_suffix(".part").rename(file)
        return file

    def write(self, day: datetime.date, file: pathlib.Path) -> None:
        """In the order of time. Each day begins at another second."""
        with open(file, "w", encoding="utf-8") as out:
            out.write(HEADER)
            for hour in RUSH_HOURS:
                begin = datetime.datetime.combine(day, datetime.time(hour))
                for second in range(RUSH_S + RIDE_S):
                    for kind, entered in (("地铁入站", second), ("地铁出站", second - RIDE_S)):
                        riders = range(entered * self.riders // RUSH_S, (entered + 1) * self.riders // RUSH_S)
                        if riders and 0 <= entered < RUSH_S:
                            times = f"{begin + datetime.timedelta(seconds=second + 37 * day.day)},{day} 00:00:00"
                            at_work = (entered < second) == (hour == RUSH_HOURS[0])
                            out.write("".join([f"{times},{card_of(n)},400,{kind},地铁五号线,IGT-104,车站"
                                               f"{n % 283 + at_work * hops_of(n)},0,380,263032104\n" for n in riders]))

    def check(self, what: str, issued: int, riders: Sequence[int]) -> None:
        """Of all days. A gram earns a point, and rounding takes less than one from a ride."""
        rides = 2 * len(self.days)
        grams = rides * sum(map(hops_of, riders)) * HOP_M * MICROGRAMS_PER_M // 10**6
        if not 0 <= grams - issued <= rides * len(riders):
            raise Failed(f"the rides save {grams} g, but {what} are {issued}")
