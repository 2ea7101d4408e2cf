type Amounts = Readonly<Record<string, number>>;

interface Hold {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

export interface Ledger {
  readonly balance: Amounts;
  readonly holds: ReadonlyMap<string, Hold>;
  readonly frozen: ReadonlySet<string>;
  /** The sum of each account's holds, so that an authorization need not scan them. */
  readonly reserved: Amounts;
}

export type Command =
  | ({ readonly type: 'Authorize'; readonly id: string } & Hold)
  | { readonly type: 'Capture'; readonly id: string; readonly amount: number }
  | { readonly type: 'Void'; readonly id: string }
  | { readonly type: 'Freeze' | 'Unfreeze'; readonly account: string };

export function openLedger(balance: Amounts): Ledger {
  return { balance, holds: new Map(), frozen: new Set(), reserved: {} };
}

export function reduce(ledger: Ledger, command: Command): Ledger {
  const { balance, holds, frozen, reserved } = ledger;
  switch (command.type) {
    case 'Authorize': {
      const { id, from, to, amount } = command;
      if (holds.has(id) || from === to || frozen.has(from)) return ledger;
      const available = (balance[from] ?? 0) - (reserved[from] ?? 0);
      if (amount <= 0 || amount > available) return ledger;
      return {
        ...ledger,
        holds: new Map(holds).set(id, { from, to, amount }),
        reserved: add(reserved, from, amount),
      };
    }
    case 'Capture': {
      const { id, amount } = command;
      const hold = holds.get(id);
      if (hold === undefined || frozen.has(hold.to)) return ledger;
      if (amount <= 0 || amount > hold.amount) return ledger;
      return { ...release(ledger, id), balance: add(add(balance, hold.from, -amount), hold.to, amount) };
    }
    case 'Void':
      return release(ledger, command.id);
    case 'Freeze':
      return frozen.has(command.account)
        ? ledger
        : { ...ledger, frozen: new Set(frozen).add(command.account) };
    case 'Unfreeze':
      return { ...ledger, frozen: new Set([...frozen].filter((account) => account !== command.account)) };
  }
}

function release(ledger: Ledger, id: string): Ledger {
  const hold = ledger.holds.get(id);
  if (hold === undefined) return ledger;
  const holds = new Map(ledger.holds);
  holds.delete(id);
  return { ...ledger, holds, reserved: add(ledger.reserved, hold.from, -hold.amount) };
}

function add(amounts: Amounts, account: string, amount: number): Amounts {
  return { ...amounts, [account]: (amounts[account] ?? 0) + amount };
}
