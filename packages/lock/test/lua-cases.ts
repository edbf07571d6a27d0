/** Scripts with the answers of a real Redis, for the corners in which Lua differs from JavaScript. */
export const luaCases: readonly (readonly [script: string, answer: readonly string[]])[] = [
  ["return {0 and 1, '' and 2, false or 3, not 0 and 4 or 5}", ['1', '2', '3', '5']],
  [
    "return {'1' + 2 * 3, 7 / 2, 1 .. 2 + 3, -2 - -3, 1 == '1' and 1 or 0}",
    ['7', '3', '15', '1', '0'],
  ],
  [
    "return {1767225600123456 .. '', string.format('%.0f', 1767225600123456)}",
    ['1.7672256001235e+15', '1767225600123456'],
  ],
  ['local function two() return 1, 2 end return {two(), (two()), two()}', ['1', '1', '1', '2']],
  [
    'local a = 1 if true then local a = a + 1 end local a, b = a, a + 2 a, b = b, a return {a, b}',
    ['3', '1'],
  ],
  [
    'local all = {} for i = 1, 3 do local own all[i] = own or i own = 9 if i == 2 then break end end return {all[2], #all}',
    ['2', '2'],
  ],
  [
    "local calls = 0 local function nested(n) calls = calls + 1 local own = n .. '' if n == 0 then return '' end for i = 1, 1 do own = nested(n - 1) .. own .. i end return own end return {nested(2), calls}",
    ['1121', '3'],
  ],
  [
    "local function first(t) if true then return t:match('%d') end return 'late' end local function rest(a, ...) return ... end return {first('a') or 0, rest(1, 2, 3)}",
    ['0', '2', '3'],
  ],
  [
    "local t = 'ab 12' return {t:sub(-2), t:sub(1, 0), t:sub(-9, 1), t:byte(9) or 0}",
    ['12', '', 'a', '0'],
  ],
  [
    "local t = 'ab 12' return {t:find('^%d', 1) or 0, t:find('^(%d)()', 4)}",
    ['0', '4', '4', '1', '5'],
  ],
  ["local t = 'ab 12' return {t:match('()(%d+)')}", ['4', '12']],
  [
    "local function fails(...) return ... + 1 end return {pcall(fails, 'x') or 0, pcall(fails, 1)}",
    ['0', '1', '2'],
  ],
]
