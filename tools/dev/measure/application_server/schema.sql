-- The tables of the application server. The constraints refuse a duplicate id and an overdrawn account.
create schema application;
set search_path = application;

create table account(
    id uuid primary key, key_id uuid not null, key bytea not null,
    points bigint not null constraint enough_points check (points >= 0)) with (fillfactor = 50);

create table reservation(
    id uuid primary key, audit bigint not null, account uuid not null, offer text not null,
    quantity int not null, points bigint not null, hold_until timestamptz not null);

-- hash = SHA-256(previous hash, number, time_ms, signature, command). Row 1 follows 32 zero bytes.
create table audit(
    number bigint primary key, time_ms bigint not null, signature bytea not null, command bytea not null,
    hash bytea not null);
