-- Takes or keeps the turn to sweep. Returns whether the sender has it, and the permissions that it lacks for a sweep. Without +scan it takes no turn.
-- KEYS: those of the marker. ARGV: the sender's name, and how long its turn lasts in milliseconds.
local function isDenied(...)
  local reply = redis.pcall(...)
  return type(reply) == 'table' and reply.err ~= nil
end
-- The key never exists.
local lacks = isDenied('DEL', 'quorate.none') and ' +del' or ''
if isDenied('SCAN', 0, 'COUNT', 1) then return {0, ' +scan' .. lacks} end
local holder = redis.call('GET', 'quorate.sweep')
if holder and holder ~= ARGV[1] then return {0, lacks} end
redis.call('SET', 'quorate.sweep', ARGV[1], 'PX', ARGV[2])
return {1, lacks}
