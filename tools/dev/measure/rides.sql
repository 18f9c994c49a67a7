-- Rides on PostgreSQL, for rides.py. A session copies its rows into the temporary table `upload`, then calls
-- submit() and issue(), each in a durable transaction. Nothing is signed, and no verifier recomputes the rides.
alter database postgres set work_mem = '64MB';

create table upload_format(operator text, rider text, ride text, began timestamp, ended timestamp, km numeric);

-- Like Tanji, it stores keyed hashes instead of card and ride numbers.
create function pseudonym(name text) returns bytea language sql immutable
    return substr(sha256(('secret ' || name)::bytea), 1, 16);

create table account(id bytea primary key, grams bigint not null, points bigint not null) with (fillfactor = 50);
insert into account select pseudonym('card' || i), 0, 0 from generate_series(0, :accounts - 1) i;
analyze account;

create table batch(id serial primary key, issued timestamptz, grams bigint, points bigint);

create table ride(
    tag bytea primary key, batch int not null, account bytea not null, began timestamp not null,
    ended timestamp not null check (ended >= began), metres int not null check (metres between 1 and 200000),
    micrograms bigint not null);
create index on ride(batch);

-- An account's statement. Each row is also a lot of points with its expiry.
create table history(
    account bytea, batch int, rides int not null, grams bigint not null, points bigint not null,
    expires date not null, primary key (account, batch));

-- Leaves out duplicates and the rides of unknown accounts. Returns the batch.
create function submit() returns int language plpgsql as $$
declare
    new_batch int;
begin
    insert into batch default values returning id into new_batch;
    insert into ride
    select pseudonym(operator || ' ' || upload.ride), new_batch, account.id, began, ended, km * 1000, km * 46700000
    from upload join account on account.id = pseudonym(rider)
    on conflict (tag) do nothing;
    return new_batch;
end $$;

-- The primary key of `history` refuses a second issuance of a batch.
create function issue(accepted int) returns void language sql as $$
    with earned as (
        insert into history
        select account, accepted, count(*), sum(micrograms)::bigint / 1000000, sum(micrograms)::bigint / 1000000,
               current_date + 365
        from ride where batch = accepted group by account
        returning account, grams, points
    ), credited as (
        update account set grams = account.grams + earned.grams, points = account.points + earned.points
        from earned where id = earned.account)
    update batch set (issued, grams, points) = (select now(), sum(grams), sum(points) from earned)
    where id = accepted;
$$;
