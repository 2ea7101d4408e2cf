import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { type ValidateTracesOptions, type ValidateTracesResult, validateTraces } from '../src/index.js';

export const correct: readonly string[] = ['placed', 'paid', 'shipped'];
export const faulty: readonly string[] = ['placed', 'shipped', 'paid'];

const order = String.raw`---- MODULE Order ----
VARIABLE status
Init == status = "none"
Place == status = "none" /\ status' = "placed"
Pay == status = "placed" /\ status' = "paid"
Ship == status = "paid" /\ status' = "none"
Next == Place \/ Pay \/ Ship
====`;

interface Shop {
  /** The path of a file in the directory of logs. */
  readonly path: (name: string) => string;
  readonly write: (name: string, content: string | Uint8Array) => void;
  /** Validates one log, or with `.` the directory. */
  readonly validate: (name: string, options?: ValidateTracesOptions) => Promise<ValidateTracesResult>;
}

/**
 * Creates a specification of orders, its mapping and a directory for logs, which last until the test ends.
 *
 * @param message the path of the message in a record
 * @param fields further fields of the mapping
 */
export function createShop(message: string, fields: object = {}): Shop {
  const directory = mkdtempSync(join(tmpdir(), 'synod-shop-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const spec = join(directory, 'Order.tla');
  const map = join(directory, 'map.json');
  const path = (name: string): string => join(directory, 'logs', name);
  const rules = ['Place', 'Pay', 'Ship'].map((action, i) => ({
    when: { [message]: { match: `${correct[i]}$` } },
    action,
  }));
  mkdirSync(path('.'));
  writeFileSync(spec, order);
  writeFileSync(join(directory, 'Order.cfg'), 'INIT Init NEXT Next CHECK_DEADLOCK FALSE');
  writeFileSync(
    map,
    JSON.stringify({ map: 1, spec: 'Order', lines: [...rules, { ignore: true }], ...fields }),
  );
  return {
    path,
    write: (name, content) => writeFileSync(path(name), content),
    validate: (name, options) => validateTraces([path(name)], { spec, map, ...options }),
  };
}
