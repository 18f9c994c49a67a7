"""What people would build instead: an application server that checks signatures and keeps a hash chain of
the commands in PostgreSQL. Its code is in application_server/."""

from collections.abc import Iterable, Sequence

from figures import APPLICATION_CLIENTS, Line, Measured, Work
from gateway_sales import Key
from place import Failed, Missing, Place, Word, free_ports, get, until
from postgresql import PostgreSQL, confirmation
from programs import HERE, LIBRARIES, built

PROGRAM = "application_server"
DRIVER = LIBRARIES / "src/github.com/jackc/pgx/v4"
LEDGER = "5a" * 32
LONE_ACCOUNTS = 100  # as in Tanji's load
POINTS = 10**9       # of each account at the start
WARM_UP_S = 1


class Application:
    def __init__(self, place: Place, database: PostgreSQL, seconds: float, accounts: int) -> None:
        self.place, self.database, self.seconds, self.accounts = place, database, seconds, accounts
        self.name = f"application on {database.name}"
        if not DRIVER.exists():
            raise Missing("the package golang-github-jackc-pgx-v4-dev is not installed")

    def loads(self, lone: bool, nodes: int, delay_ms: int) -> Measured:
        """The database has to be running."""
        def line(work: Work, setup: str) -> Line:
            return Line(self.name, nodes, work, delay_ms, setup + confirmation(nodes))

        with self.place.servers():
            self.create_tables(map(str.split, self.run("accounts", self.accounts).splitlines()))
            address = f"127.0.0.1:{self.start()}"
            executed = int(self.run("probe", address))

            def load(accounts: int, clients: int) -> list[float]:
                nonlocal executed
                more, *values = self.run("load", address, accounts, clients, WARM_UP_S, self.seconds).split()
                executed += int(more)
                self.check(executed)
                return [float(value) for value in values]

            if lone:
                _, median, slowest = load(LONE_ACCOUNTS, 1)
                yield line(Work.MEDIAN, "one client"), median
                yield line(Work.SLOWEST, "one client"), slowest
            else:
                setup = f"{APPLICATION_CLIENTS} clients, each command signed, group commit"
                yield line(Work.COMMANDS, setup), load(self.accounts, APPLICATION_CLIENTS)[0]

    def run(self, *words: Word) -> str:
        return self.place.run([built(self.place, PROGRAM), *words])

    def serve_history(self, keys: Sequence[Key], riders: int, batches: int, grams: int) -> int:
        """Returns the server's port. Each key has an account with the key's id."""
        self.create_tables([key.id, key.id, key.public.hex()] for key in keys)
        self.database.script(f"set search_path = application;\n\\set riders {riders}\n\\set batches {batches}\n"
                             f"\\set grams {grams}\n" + (HERE / PROGRAM / "history.sql").read_text())
        return self.start()

    def create_tables(self, accounts: Iterable[list[str]]) -> None:
        rows = ",".join(f"('{account}', '{key_id}', '\\x{key}', {POINTS})" for account, key_id, key in accounts)
        schema = (HERE / PROGRAM / "schema.sql").read_text()
        self.database.script(f"{schema}insert into account values {rows};\nvacuum analyze account;\n")

    def start(self) -> int:
        """The port of the server."""
        port = free_ports(1)
        address = f"127.0.0.1:{port}"
        self.place.start("application.log", [built(self.place, PROGRAM), "serve", self.database.url(), address])
        until(lambda: bool(get(port, "/readyz")), "the application server does not start")
        return port

    def check(self, executed: int) -> None:
        """Fails unless the tables hold exactly the commands that were answered, in an unbroken chain."""
        said = self.database.script(f"\\set points {POINTS}\n" + (HERE / PROGRAM / "check.sql").read_text())
        audited, reserved, broken, wrong = map(int, said.split("|"))
        if (audited, reserved, broken, wrong) != (executed, executed, 0, 0):
            raise Failed(f"the application server answered {executed} commands, but wrote {audited} audit rows "
                         f"and {reserved} reservations, with {broken} broken links and {wrong} wrong balances")
