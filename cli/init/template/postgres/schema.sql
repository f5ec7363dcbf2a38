create table products (
  id text primary key,
  stock int not null
);

create table orders (
  id serial primary key,
  product text not null references products,
  customer text not null
);

insert into products values ('lamp', 1);
