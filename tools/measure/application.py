"""What people would build instead: an application server that checks signatures and keeps a hash chain of
the commands in PostgreSQL. Its code is in application_server/."""

from figures import APPLICATION_CLIENTS, Line, Measured, Work
from place import Failed, Missing, Place, Word, free_ports, get, until
from postgresql import PostgreSQL, confirmation
from programs import HERE, LIBRARIES, built

PROGRAM = "application_server"
DRIVER = LIBRARIES / "src/github.com/jackc/pgx/v4"
LONE_ACCOUNTS = 100  # as in Tanji's load
POINTS = 10**9       # of each account at the start
WARM_UP_S = 1


class Application:
    def __init__(self, place: Place, database: PostgreSQL, seconds: float, accounts: int) -> None:
        self.place, self.database, self.seconds, self.accounts = place, database, seconds, accounts
        self.name = f"application on {database.name}"

    def loads(self, lone: bool, nodes: int, delay_ms: int) -> Measured:
        """The database has to be running."""
        def line(work: Work, setup: str) -> Line:
            return Line(self.name, nodes, work, delay_ms, setup + confirmation(nodes))

        if not DRIVER.exists():
            raise Missing("the package golang-github-jackc-pgx-v4-dev is not installed")
        with self.place.servers():
            self.create_tables()
            address = self.start()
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

    def create_tables(self) -> None:
        rows = ",".join(f"('{account}', '{key_id}', '\\x{key}', {POINTS})"
                        for account, key_id, key in map(str.split, self.run("accounts", self.accounts).splitlines()))
        schema = (HERE / PROGRAM / "schema.sql").read_text()
        self.database.script(f"{schema}insert into account values {rows};\nvacuum analyze account;\n")

    def start(self) -> str:
        """The address of the server."""
        port = free_ports(1)
        address = f"127.0.0.1:{port}"
        self.place.start("application.log", [built(self.place, PROGRAM), "serve", self.database.url(), address])
        until(lambda: bool(get(port, "/readyz")), "the application server does not start")
        return address

    def check(self, executed: int) -> None:
        """Fails unless the tables hold exactly the commands that were answered, in an unbroken chain."""
        said = self.database.script(f"\\set points {POINTS}\n" + (HERE / PROGRAM / "check.sql").read_text())
        audited, reserved, broken, wrong = map(int, said.split("|"))
        if (audited, reserved, broken, wrong) != (executed, executed, 0, 0):
            raise Failed(f"the application server answered {executed} commands, but wrote {audited} audit rows "
                         f"and {reserved} reservations, with {broken} broken links and {wrong} wrong balances")
