-- Gate rows on PostgreSQL, for gates.py. A session copies a day's file into the temporary table `upload`, then calls
-- pair() and issue(), each in a durable transaction. The other tables and issue() are those of rides.sql.
create table gate_format(deal_date timestamp, close_date timestamp, card_no text, deal_value int, deal_type text,
    company_name text, car_no text, station text, conn_mark int, deal_money int, equ_no text);

create table link(card bytea primary key, account bytea not null, consent text not null);
create table distance(origin text, destination text, metres int not null, primary key (origin, destination));
insert into distance select '车站' || a, '车站' || b, abs(a - b) * :hop_m
from generate_series(0, :stations) a, generate_series(0, :stations) b;

-- An exit that follows an entry of the same card is a ride. Returns the batch.
create function pair() returns int language plpgsql as $$
declare
    new_batch int;
begin
    insert into batch default values returning id into new_batch;
    insert into ride
    select pseudonym(card_no || ' ' || deal_date), new_batch, account, began, deal_date, metres, metres * 46700::bigint
    from (select account, card_no, deal_date, deal_type, station, lag(deal_date) over card as began,
                 lag(deal_type) over card as type_before, lag(station) over card as origin
          from upload join link on link.card = pseudonym(card_no)
          window card as (partition by link.card order by deal_date)) as gate
    join distance on (distance.origin, destination) = (gate.origin, station)
    where (type_before, deal_type) = ('地铁入站', '地铁出站')
    on conflict (tag) do nothing;
    return new_batch;
end $$;
