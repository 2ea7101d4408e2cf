// `pnpm lint` checks these types.
import { expectTypeOf, it } from 'vitest';
import { type ReplicateOptions, replicate, type ServiceMember, type StateMachine } from '../src/index.js';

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
      // @ts-expect-error: it is not `any`
      void (version satisfies string);
      inner.migrate?.(version);
    },
    snapshot(version) {
      // @ts-expect-error: it may be undefined
      void (version satisfies number);
      return inner.snapshot(version);
    },
    restore: inner.restore.bind(inner),
    ended: (...args) => inner.ended?.(...args),
  });
  expectTypeOf(wrap(new OwnParameters()) satisfies Replicable).toBeObject();
});

it('types the parameters in the object literal of a factory', () => {
  const start = (inner: Counter, options: ReplicateOptions) =>
    replicate(
      () => ({
        ...inner,
        machineVersion: 2,
        migrate: (version) => void version.toFixed(),
        snapshot: (version = 1) => [version.toFixed()],
        restore: (chunks, version) => inner.restore(chunks, version),
        ended: (session, index, version) => inner.ended?.(session, index, version),
      }),
      options,
    );
  expectTypeOf(start).toBeFunction();
});

it('lets any ServiceMember stand for the result of replicate, which can still confirm its state', () => {
  type Member = ServiceMember<number, number, void, number>;
  type Started = Awaited<ReturnType<typeof replicate<number, number, void, number>>>;
  // A mock may lack the method, or use its name for something else.
  expectTypeOf<Omit<Member, 'confirmState'>>().toExtend<Member>();
  expectTypeOf<Member>().toExtend<Started>();
  expectTypeOf<Member & { confirmState: boolean }>().toExtend<Started>();
  const confirm = (member: Started): Promise<void> => member.confirmState();
  expectTypeOf(confirm).toBeFunction();
});

it('lets a subclass override the methods', () => {
  const extend = (Base: new () => Counter): (new () => Counter) =>
    class extends Base {
      override migrate(...args: Parameters<NonNullable<Counter['migrate']>>): void {
        super.migrate?.(...args);
      }
      override snapshot(version?: number): ReturnType<Counter['snapshot']> {
        return super.snapshot(version);
      }
      override restore(chunks: AsyncIterable<Uint8Array>): Promise<void> | void {
        return super.restore(chunks);
      }
      override ended(session: number, index: number): void {
        super.ended?.(session, index);
      }
    };
  expectTypeOf(extend(OwnParameters)).toBeConstructibleWith();
});
