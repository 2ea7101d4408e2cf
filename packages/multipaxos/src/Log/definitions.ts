// biome-ignore-all format: the TLA+ text is aligned next to the code
import { equal, exists, product, range } from '@synod/tla';
import type { Command, Constants, State } from './state.js';

/** All sequences of n commands. @spec Log!Lists */
export function Lists(k: Constants, n: number): Iterable<readonly Command[]> {
  return product(Array.from(range(1, n), () => k.Command));                 // [1..n -> Command]
}

/** @spec Log!TypeOK */
export function TypeOK(k: Constants, s: State): boolean {
  return exists(range(0, k.MaxLen), (n) =>                                  // \E n \in 0..MaxLen :
    exists(Lists(k, n), (list) => equal(s.log, list)));                     //    log \in Lists(n)
}

/** @spec Log!Init */
export function* Init(): Iterable<State> {
  yield { log: [] };                                                        // log = <<>>
}

/** Appends one or more commands. @spec Log!Next */
export function* Next(k: Constants, s: State): Iterable<State> {
  for (const n of range(1, k.MaxLen - s.log.length)) {                      // \E n \in 1..(MaxLen - Len(log)) :
    for (const added of Lists(k, n)) {                                      //    \E new \in Lists(n) :
      yield { log: [...s.log, ...added] };                                  //       log' = log \o new
    }
  }
}

/** Appends one command. @spec Log!NextOne */
export function* NextOne(k: Constants, s: State): Iterable<State> {
  for (const c of k.Command) {                                              // \E c \in Command :
    if (!(s.log.length < k.MaxLen)) continue;                               //    Len(log) < MaxLen
    yield { log: [...s.log, c] };                                           //    /\ log' = Append(log, c)
  }
}
