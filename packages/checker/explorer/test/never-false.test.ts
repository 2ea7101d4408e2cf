import { expect, it } from 'vitest';
import { checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

async function isListed(invariant: string, sections: string = ''): Promise<boolean> {
  const M = String.raw`---- MODULE M ----
EXTENDS Integers, TLC
CONSTANTS Disk, Strict, Main, Backup
VARIABLES data, synced, last
Init == data = [d \in Disk |-> 0] /\ synced = Disk /\ last = 0
Write(d) == last' \in 0..2 /\ data' = [data EXCEPT ![d] = last'] /\ synced' = {d}
Copy(d) == synced' = synced \cup {d} /\ data' = [data EXCEPT ![d] = last] /\ UNCHANGED last
Next == \E d \in Disk : Write(d) \/ Copy(d)
Disks == Permutations(Disk)
Synced == synced
Unwritten == last = 0
Inv == ${invariant}
====`;
  const cfg = `CONSTANTS Disk = {d1, d2} Main = d1 Backup = d1 Strict = FALSE INIT Init NEXT Next INVARIANT Inv ${sections}`;
  const result = await checkModel(writeModel('M', { M }, cfg));
  const isInDoubt = result.message.includes('compares a value with itself');
  expect(result.verdict).toBe(isInDoubt ? 'inconclusive' : 'holds');
  return isInDoubt;
}

it.each([
  ['\\A a, b \\in synced : data[a] = data[a]', '\\A a, b \\in synced : data[a] = data[b]'],
  ['\\E a, b \\in Disk : data[a] = data[b]', '\\E a \\in Disk : data[a] = last'],
  ['\\A a \\in synced : data[a] >= data[a]', '\\A a \\in synced : data[a] >= last'],
  [
    '\\A a \\in Disk : \\E b \\in Disk : data[a] = data[b]',
    '\\A a \\in Disk : \\E b \\in Disk : data[b] = last',
  ],
])('lists %s, but not %s', async (slip, correct) => {
  for (const sections of ['', 'SYMMETRY Disks', 'VIEW Synced', 'CONSTRAINT Unwritten']) {
    expect(await isListed(slip, sections), sections).toBe(true);
    expect(await isListed(correct, sections), sections).toBe(false);
  }
});

it.each([
  'data \\in [Disk -> 0..2] /\\ synced \\subseteq Disk',
  '\\A d \\in Disk : data[d] >= 0 /\\ data[d] < 3',
  '\\A d \\in synced : data[d] \\in 0..2',
  'data[Main] = data[Backup]',
  'last = 0 \\/ last > 0',
  'last = 0 \\/ last # 0',
  '\\A a, b \\in Disk : data[a] + data[b] <= 4',
  '\\E a, b \\in synced : data[a] = data[b]',
  '\\A a \\in synced : \\E b \\in Disk : a = b',
  '\\A a \\in synced : data[a] = last => \\E b \\in synced : data[b] = last',
  'Strict => \\A d \\in Disk : data[d] = last',
  '\\A d \\in synced : Assert(data[d] = last, "stale")',
  '(CHOOSE d \\in synced : data[d] = last) \\in synced',
])('does not list %s', async (invariant) => {
  expect(await isListed(invariant)).toBe(false);
});
