import { expect, test } from 'vitest'
import { StderrTail } from '../../src/children/stderr-tail.ts'

test.for([
  ["Main.java:3: error: ';' expected|  int x|1 error", "Main.java:3: error: ';' expected"],
  [
    'Exception in thread "main" java.lang.Error|\tat java.base/java.util.A.b(A.java:1)|\tat Main.main(Main.java:9)',
    'Exception in thread "main" java.lang.Error (Main.java:9)',
  ],
  [
    'Traceback:|  File "a.py", line 9, in <module>|  File "a.py", line 4, in f|KeyError: 1',
    'KeyError: 1 (a.py:4)',
  ],
  ['log|panic: no|\t/go/src/runtime/panic.go:8|\t/a/main.go:21 +0x1', 'panic: no (main.go:21)'],
  ['one|two', 'two'],
] as const)('the reason in %j is found', ([stderr, reason]) => {
  const tail = new StderrTail()
  for (const line of stderr.split('|')) tail.push(line)
  expect(tail.reason).toBe(reason)
})
