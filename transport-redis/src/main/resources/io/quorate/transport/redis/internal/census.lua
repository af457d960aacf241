-- Counts the records on a page of keys. Returns the next cursor, the number of records with the prefix, the number of others, and the key of one
-- of those. Keys without the prefix may be anybody's: they count only if they also begin with a timestamp of the given years.
-- KEYS: those of the marker. ARGV: cursor, prefix, least and greatest upper half of a timestamp.
local page = redis.pcall('SCAN', ARGV[1], 'COUNT', 1000, 'TYPE', 'string')
if page.err then return redis.error_reply('NOPERM the user may not list keys: grant +scan') end
local inside, outside, example = 0, 0, ''
for _, key in ipairs(page[2]) do
  -- The user may have no right to other programs' keys.
  local header = redis.pcall('GETRANGE', key, 0, 16)
  if type(header) == 'string' and #header == 17 and string.sub(key, 1, 8) ~= 'quorate.' then
    local time, _, flags = struct.unpack('>I4c12B', header)
    if flags >= 16 and flags < 24 then
      if string.sub(key, 1, #ARGV[2]) == ARGV[2] then
        inside = inside + 1
      elseif time >= tonumber(ARGV[3]) and time <= tonumber(ARGV[4]) then
        outside, example = outside + 1, key
      end
    end
  end
end
return {page[1], inside, outside, (string.gsub(string.sub(example, 1, 120), '[^ -~]', '?'))}
