SELECT day, price FROM shop.prices WHERE sku = ?;
