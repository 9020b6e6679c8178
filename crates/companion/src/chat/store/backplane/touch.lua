-- Writes a stream's expiry again, unchanged. WAIT and WAITAOF cover only what a connection has written, and all that
-- came before it. So a read needs this write: it may have found another companion's entries that are not durable yet.
local function touch(stream)
  local left = redis.call('PTTL', stream)
  redis.call('PEXPIRE', stream, left < 0 and 60000 or math.max(left, 1))
  if left < 0 then
    redis.call('PERSIST', stream)
  end
end
