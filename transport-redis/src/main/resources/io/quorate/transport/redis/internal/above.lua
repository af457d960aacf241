-- Whether a version has a later timestamp than a floor. Follows record.lua.
local function isAbove(version, floor) return isNewer(version, floor .. string.rep('\255', 8)) end
