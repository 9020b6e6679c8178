-- Appends a batch to a room's stream. Answers the number of its first entry there, or 0 if it is not appended; and the
-- entries that the stream had, from the companion's position on, unless it ended there.
--
-- A batch moves up behind newer entries, unless one of them may be a copy of one of its messages. Otherwise each retry
-- would first wait for the disk, and a busier companion would win every time.
--
-- KEYS[1]  the stream: an entry's id in it is its number in the room, with -0 behind it
-- ARGV[1]  the number, ARGV[2] the id at which the companion thinks it ends; both 0 when it has no entry
-- ARGV[3]  how many entries are read at most
-- ARGV[4]  how many entries are kept
-- ARGV[5]  how long a silent room is kept, in seconds
-- ARGV[6…] id and record of each entry
local function number(entry)
  return tonumber(string.match(entry[1], '^%d+'))
end

local function author(record)
  local fields = cjson.decode(record)
  return fields.who .. ' ' .. fields.mine
end

local after = tonumber(ARGV[1])
local found = redis.call('XRANGE', KEYS[1], ARGV[1] .. '-0', '+', 'COUNT', ARGV[3])
local is_known = after == 0
if found[1] then
  is_known = number(found[1]) == math.max(after, 1) and (after == 0 or found[1][2][2] == ARGV[2])
end
local last = found[1] and number(found[#found]) or 0

local function may_move_up()
  if #ARGV == 5 or #found >= tonumber(ARGV[3]) then
    return false
  end
  local newer = {}
  for i = after == 0 and 1 or 2, #found do
    newer[author(found[i][2][4])] = true
  end
  for i = 7, #ARGV, 2 do
    if newer[author(ARGV[i])] then
      return false
    end
  end
  return true
end

if not is_known or (last ~= after and not may_move_up()) then
  touch(KEYS[1])
  return {0, found}
end
if #ARGV > 5 then
  for i = 6, #ARGV, 2 do
    local id = string.format('%.0f-0', last + (i - 4) / 2)
    redis.call('XADD', KEYS[1], 'MAXLEN', '~', ARGV[4], id, 'id', ARGV[i], 'entry', ARGV[i + 1])
  end
  redis.call('EXPIRE', KEYS[1], ARGV[5])
end
return {last + 1, last == after and {} or found}
