// The events of each model in examples/reducers. They are listed here so that the oracle takes nothing from Synod.

/** Every object that has one of the given values for each key. */
function product(ranges: Readonly<Record<string, readonly unknown[]>>): readonly object[] {
  return Object.entries(ranges).reduce<readonly object[]>(
    (partial, [key, values]) =>
      partial.flatMap((event) => values.map((value) => ({ ...event, [key]: value }))),
    [{}],
  );
}

const id = ['p1', 'p2'];
const account = ['ann', 'bob'];
const amount = [-1, 0, 1, 2, 3];
const sku = ['tea', 'mug'];
const user = [
  { name: 'ann', role: 'admin' },
  { name: 'bob', role: 'editor' },
  { name: 'cy', role: 'editor' },
  { name: 'dee', role: 'guest' },
];

export const eventsByExample: Readonly<Record<string, readonly object[]>> = {
  payments: [
    ...product({ type: ['Authorize'], id, from: account, to: account, amount }),
    ...product({ type: ['Capture'], id, amount }),
    ...product({ type: ['Void'], id }),
    ...product({ type: ['Freeze', 'Unfreeze'], account }),
  ],
  cart: [
    ...product({ type: ['itemAdded'], sku }),
    ...product({ type: ['quantityChanged'], sku, quantity: [-1, 0, 1, 2, 3, 4] }),
    ...product({ type: ['couponApplied', 'checkoutStarted', 'paymentDeclined', 'paymentSucceeded'] }),
  ],
  review: product({ type: ['Create', 'Submit', 'Edit', 'Approve', 'Reject', 'Publish', 'Close'], user }),
  lock: product({ type: ['read', 'write', 'release', 'cancel', 'downgrade'], client: ['c1', 'c2', 'c3'] }),
};
