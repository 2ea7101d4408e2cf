// `pnpm lint` checks these types.
import { expectTypeOf, it } from 'vitest';
import type { replicate, StateMachine } from '../src/index.js';

type Counter = StateMachine<number, number, void, number>;
type Replicable = ReturnType<Parameters<typeof replicate<number, number, void, number>>[0]>;

class OwnParameters implements Counter {
  count = 0;
  apply(n: number): number {
    return this.count + n;
  }
  query(): number {
    return this.count;
  }
  snapshot(pretty = false): string[] {
    return [JSON.stringify(this, null, pretty ? 2 : 0)];
  }
  restore(_chunks: AsyncIterable<Uint8Array>, _encoding = 'utf8'): void {}
  ended(_session: number, _index: number, _reason = 'closed'): void {}
  migrate(stored: { readonly count?: number }, fallback: number): number {
    return stored.count ?? fallback;
  }
}

it('lets a state machine have its own parameters, unless it declares a version', () => {
  expectTypeOf<OwnParameters extends Replicable ? true : false>().toEqualTypeOf<true>();
  expectTypeOf<
    OwnParameters & { machineVersion: 2 } extends Replicable ? true : false
  >().toEqualTypeOf<false>();
});

it('types the version in an implementation and in a call', () => {
  const wrap = (inner: Counter): Counter => ({
    ...inner,
    machineVersion: 2,
    migrate(version) {
      expectTypeOf(version).toEqualTypeOf<number>();
      inner.migrate?.(version);
    },
    snapshot(version) {
      expectTypeOf(version).toEqualTypeOf<number | undefined>();
      return inner.snapshot(version);
    },
    restore: inner.restore.bind(inner),
    ended: (...args) => inner.ended?.(...args),
  });
  expectTypeOf(wrap(new OwnParameters()) satisfies Replicable).toBeObject();
});
