// TLA+ leaves open which element CHOOSE takes, but a model runs with TLC's choice.
import { key } from '@synod/tla';
import { observing } from '../code/observer.js';
import type { Origin } from '../formula/term.js';
import type { Record } from './judge.js';
import type { Subject } from './subject.js';
import { placeOf } from './table.js';

/** Reports each order that some work uses, unless it is TLC's for the names in the definitions and in the cfg file. */
export function checkingOrder<T>(subject: Subject, { findings, fixed }: Record, work: () => T): T {
  const { order, actions, config, constantNames } = subject;
  const used = new Map<Origin, readonly string[] | undefined>();
  const result = observing({ ordered: (names, at) => used.set(at, names) }, work);
  const values = constantNames.flatMap(
    (name) => key(config.constants[name] ?? []).match(/\b(?!TRUE\b|FALSE\b|\d+\b)\w+/g) ?? [],
  );
  if (order !== undefined && used.size > 0)
    fixed.add('the order in which CHOOSE tries strings and model values');
  for (const [code, names] of used) {
    const isNeeded = (name: string): boolean =>
      [...(names ?? []), ...values].includes(name) || actions.tla.strings.has(name);
    const expected = new Set(order?.().filter(isNeeded));
    if (order === undefined || names?.filter((name) => expected.has(name)).join() === [...expected].join())
      continue;
    const note = `this may not choose as TLC does; write CHOOSE from tlcOrder([${[...expected].map((name) => `'${name}'`).join(', ')}])`;
    findings.push({ ...placeOf(subject, code), isDifferent: false, note });
  }
  return result;
}
