import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { randomNumbers } from '@synod/spec/internal';
import { openBufferedFile } from './large-inputs.js';

// `transfers` makes every state new, so that no cache of steps or lines can answer for the validator.
const bankModule = String.raw`---- MODULE Bank ----
EXTENDS Integers
VARIABLES balance, transfers
Init == balance = <<1000, 1000, 1000>> /\ transfers = 0
Transfer(from, to, amount) ==
  /\ from # to
  /\ balance[from] >= amount
  /\ balance' = [balance EXCEPT ![from] = @ - amount, ![to] = @ + amount]
  /\ transfers' = transfers + 1
Next == \E from, to \in 1..3, amount \in 1..5 : Transfer(from, to, amount)
Conserved == balance[1] + balance[2] + balance[3] = 3000
====
`;

/** Writes a specification of three accounts, with an invariant, and returns its path. */
export function writeBankSpec(dir: string): string {
  writeFileSync(join(dir, 'Bank.tla'), bankModule);
  writeFileSync(join(dir, 'Bank.cfg'), 'INIT Init\nNEXT Next\nINVARIANT Conserved\n');
  return join(dir, 'Bank.tla');
}

/** Writes a trace of random transfers, each with its parameters and the whole state. */
export function writeBankTrace(file: string, events: number): void {
  const next = randomNumbers(1);
  const upTo = (max: number): number => 1 + Math.floor(next() * max);
  const out = openBufferedFile(file);
  out.write('{"trace":1,"spec":"Bank"}\n');
  let state = { balance: [1000, 1000, 1000], transfers: 0 };
  while (state.transfers < events) {
    const params = { from: upTo(3), to: upTo(3), amount: upTo(5) };
    const changes = { [params.from]: -params.amount, [params.to]: params.amount };
    const balance = state.balance.map((amount, index) => amount + (changes[index + 1] ?? 0));
    if (params.from === params.to || balance.some((amount) => amount < 0)) continue;
    state = { balance, transfers: state.transfers + 1 };
    out.write(`${JSON.stringify({ action: 'Transfer', params, state })}\n`);
  }
  out.close();
}
