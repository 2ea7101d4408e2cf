import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { openBufferedFile } from './large-inputs.js';

// An item is added or removed, so that even the millionth event of an order changes its state.
const orderModule = `---- MODULE Order ----
VARIABLES status, items
Init == status = "none" /\\ items = {}
Place == status = "none" /\\ status' = "placed" /\\ UNCHANGED items
Toggle(i) == status = "placed" /\\ items' = (IF i \\in items THEN items \\ {i} ELSE items \\cup {i}) /\\ UNCHANGED status
Pay == status = "placed" /\\ status' = "paid" /\\ UNCHANGED items
Ship == status = "paid" /\\ status' = "shipped" /\\ UNCHANGED items
Next == Place \\/ Pay \\/ Ship \\/ \\E i \\in {1, 2, 3, 4, 5} : Toggle(i)
StartsEmpty == status = "none" => items = {}
====
`;

/** Writes a specification of one order, with an invariant, and returns its path. */
export async function writeOrderSpec(dir: string): Promise<string> {
  await writeFile(join(dir, 'Order.tla'), orderModule);
  await writeFile(join(dir, 'Order.cfg'), 'INIT Init\nNEXT Next\nINVARIANT StartsEmpty\n');
  return join(dir, 'Order.tla');
}

/** Writes the mapping of `writeOrderLog`'s lines. */
export async function writeOrderMapping(
  file: string,
  uses: { partitionBy: boolean; final: boolean },
): Promise<void> {
  const lines = [
    { when: { '$.msg': 'placed' }, action: 'Place' },
    { when: { '$.msg': 'toggled' }, action: 'Toggle', params: ['$.item'] },
    { when: { '$.msg': 'paid' }, action: 'Pay' },
    { when: { '$.msg': 'shipped' }, action: 'Ship', ...(uses.final && { final: true }) },
  ];
  await writeFile(
    file,
    JSON.stringify({ map: 1, spec: 'Order', ...(uses.partitionBy && { partitionBy: '$.order' }), lines }),
  );
}

/** Writes a log of orders of equal length, of which up to 1,000 at a time are interleaved. */
export function writeOrderLog(file: string, events: number, orders: number): void {
  const length = events / orders;
  const width = Math.min(orders, 1000);
  const names = new Map([
    [0, 'placed'],
    [length - 2, 'paid'],
    [length - 1, 'shipped'],
  ]);
  const out = openBufferedFile(file);
  for (let first = 0; first < orders; first += width) {
    for (let step = 0; step < length; step++) {
      for (let id = first; id < first + width; id++) {
        const item = 1 + ((step + Math.floor(id / (step + 1))) % 5);
        out.write(
          `${JSON.stringify({ msg: names.get(step) ?? 'toggled', order: `o-${1_000_000 + id}`, item })}\n`,
        );
      }
    }
  }
  out.close();
}
