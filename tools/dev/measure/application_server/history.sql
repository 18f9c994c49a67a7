-- Follows schema.sql. Adds accounts without keys up to :riders, and a ride of each account in each of :batches.
insert into account select gen_random_uuid(), gen_random_uuid(), '', 0
from generate_series(1, :riders - (select count(*) from account));

create table ride(
    account uuid not null, batch int not null, month date not null, began timestamptz not null,
    ended timestamptz not null, metres int not null, grams bigint not null, points bigint not null);

-- In the order of issuance, so an account's rides are on different pages.
insert into ride
select id, batch, date_trunc('month', now()), now(), now(), 10000, :grams, :grams
from generate_series(1, :batches) batch, account order by batch;
alter table ride add primary key (account, batch);

update account set points = :batches * :grams;
vacuum analyze account, ride;
