import { assertEquivalent } from 'synod/conformance';
import { type Ledger, openLedger, reduce } from './payments.ts';

export const program = {
  initial: openLedger({ ann: 2, bob: 2 }),
  reduce,
  view: ({ balance, holds, frozen }: Ledger) => ({ balance, holds, frozen }),
};
export const check = () => assertEquivalent('payments/Payments.tla', program);
