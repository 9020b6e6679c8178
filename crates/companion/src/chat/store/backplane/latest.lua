-- Answers the latest entries of a room's stream, the newest first.
--
-- KEYS[1]  the stream
-- ARGV[1]  how many at most
touch(KEYS[1])
return redis.call('XREVRANGE', KEYS[1], '+', '-', 'COUNT', ARGV[1])
