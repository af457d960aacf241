-- Before Redis 7.0, a full server takes a script's writes only after a delete. The key never exists, so neither command changes anything.
local probe = redis.pcall('SET', 'quorate.none', '', 'XX')
if probe and string.find(probe.err or '', 'OOM', 1, true) and type(redis.pcall('DEL', 'quorate.none')) == 'table' then
  return redis.error_reply('OOM the server is at its maxmemory, and the user may not delete keys: grant +del, or raise maxmemory')
end
