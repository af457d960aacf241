-- Updates a store's marks, in the form that Marks describes. Returns the marker that the server has now.
-- KEYS: those of the marker. ARGV: UUID of the store; format and tag with which its marks begin; the server's process; 1 to make a mark;
-- 1 if the others have vouched for this process; sightings of other members; facts, or empty to keep them.
if string.sub(redis.call('GET', KEYS[1]) or '', 9) == ARGV[1] then
  local before = redis.call('GET', KEYS[4]) or ''
  local process, countAtStart, count, vouched, held = ARGV[3], 0, 0, 0, ''
  if string.sub(before, 1, 9) == ARGV[2] then
    process, countAtStart, count, vouched = struct.unpack('>c8I8I8B', before, 10)
    held = string.sub(before, 35)
  end
  if process ~= ARGV[3] then countAtStart, vouched = count, 0 end
  local all, members, latest, at = held .. ARGV[6], {}, {}, 1
  while at <= #all do
    local member, epoch, marked, _, after = struct.unpack('>I2c0I8I8c16', all, at)
    local known = latest[member]
    if not known then members[#members + 1] = member end
    if not known or epoch > known.epoch or epoch == known.epoch and marked > known.marked then
      latest[member] = {epoch = epoch, marked = marked, bytes = string.sub(all, at, after - 1)}
    end
    at = after
  end
  local now = {ARGV[2], ARGV[3], struct.pack('>I8I8B', countAtStart, count + ARGV[4], math.max(vouched, tonumber(ARGV[5])))}
  for _, member in ipairs(members) do now[#now + 1] = latest[member].bytes end
  now = table.concat(now)
  -- Facts first: a store whose process is vouched for does not ask the others for them again.
  if ARGV[7] ~= '' then redis.call('SET', KEYS[3], ARGV[7]) end
  if now ~= before then redis.call('SET', KEYS[4], now) end
  if ARGV[4] == '1' then
    local ledger = readLedger()
    ledger.marks = math.min(ledger.marks, count) + 1
    writeLedger(ledger)
  end
end
