-- Counts what the application server wrote, without using its code: the audit rows, the reservations that
-- have one, the broken links of the chain, and the wrong balances. Each account began with :points.
set search_path = application;

select
    (select count(*) from audit),
    (select count(*) from reservation join audit on number = reservation.audit
     where position(encode(uuid_send(id), 'hex')::bytea in command) > 0),
    (select count(*) from (
        select number = row_number() over chain and hash = sha256(
            lag(hash, 1, decode(repeat('00', 32), 'hex')) over chain
            || int8send(number) || int8send(time_ms) || signature || command) as holds
        from audit window chain as (order by number)) link
     where not holds),
    (select count(*) from account
     full join (select account as id, sum(points) as points from reservation group by 1) held using (id)
     where account.points + coalesce(held.points, 0) is distinct from :points);
