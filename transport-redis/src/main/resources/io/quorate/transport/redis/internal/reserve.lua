-- Bounds the growth of a server whose own limit a script has lifted. The reserve is a sixteenth of maxmemory, on top of it.
-- Values may take only half of it, so that they cannot crowd tombstones out.
local NO_RESERVE, HALF_RESERVE, WHOLE_RESERVE = 0, 1 / 32, 1 / 16
-- An error if the server has used up this part of the reserve, or hides its memory; otherwise nothing.
local function lackOfRoom(reserve)
  local isTold, text = pcall(redis.call, 'INFO', 'memory')
  text = isTold and text or ''
  local used, limit = string.match(text, 'used_memory:(%d+)'), string.match(text, '\nmaxmemory:(%d+)')
  local buffers = string.match(text, 'mem_not_counted_for_evict:(%d+)') or 0
  if limit == '0' or used and limit and used - buffers <= limit * (1 + reserve) then return nil end
  return redis.error_reply('OOM the server is full (used_memory=' .. (used or 'hidden') .. ', maxmemory=' .. (limit or 'hidden')
    .. '): delete keys, run quorate redis sweep, or raise maxmemory')
end
-- Whether a key holds at least so many bytes. Clients have no right to STRLEN.
local function holdsBytes(key, count) return redis.call('GETRANGE', key, count - 1, count - 1) ~= '' end
