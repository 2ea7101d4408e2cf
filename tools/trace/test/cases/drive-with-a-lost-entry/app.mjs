import { createInterface } from 'node:readline';

let s;
function step(action, p) {
  s = { [p.p]: 1 };
  return true;
}
for await (const line of createInterface({ input: process.stdin })) {
  const r = JSON.parse(line);
  let answer;
  try {
    if ('reset' in r) {
      s = { p1: 0, p2: 0 };
      answer = { ok: true };
    } else if ('step' in r) answer = { ok: step(r.step, r.params) };
    else answer = { state: { mark: s } };
  } catch (error) {
    answer = { error: error.message };
  }
  console.log(JSON.stringify(answer));
}
