// The same scenarios and specifications under other schedulers. Neither has a clock, so no timer fires.
import { mock } from 'node:test';
import * as fc from 'fast-check';
import { readExecutionSync, reportTrace } from 'synod/conformance';

const nextTurn = () => new Promise((resolve) => setImmediate(resolve));

/** Runs a scenario once, and returns whether its steps conform and its tasks succeed. */
async function passes(model, scenario, { pause, choose, hasNext, runNext }) {
  const lines = [{ trace: 1, spec: model.spec }];
  const log = (action, params) => void lines.push({ action, params });
  const errors = [];
  const spawn = (label, task) =>
    void pause(label)
      .then(task)
      .catch((error) => errors.push(error));
  mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
  scenario({ spawn, pause, choose, log });
  while (hasNext()) {
    await runNext();
    await nextTurn();
    log('Idle');
  }
  mock.timers.reset();
  const trace = readExecutionSync(lines.map((line) => `${JSON.stringify(line)}\n`).join(''), 'run');
  return errors.length === 0 && reportTrace(trace, model, ['run']).verdict !== 'diverges';
}

/** First in, first out, and no I/O fails. */
export async function failsInOneRun(model, scenario) {
  const queue = [];
  const scheduler = {
    pause: () => new Promise((resolve) => queue.push(resolve)),
    choose: ([first]) => first,
    hasNext: () => queue.length > 0,
    runNext: () => queue.shift()(),
  };
  return !(await passes(model, scenario, scheduler));
}

export async function failsUnderFastCheck(model, scenario) {
  const property = fc.property(fc.scheduler(), fc.gen(), (scheduler, generate) =>
    passes(model, scenario, {
      pause: (label) => scheduler.schedule(Promise.resolve(), label),
      choose: (values) => generate(fc.constantFrom, ...values),
      hasNext: () => scheduler.count() > 0,
      runNext: () => scheduler.waitNext(1),
    }),
  );
  return fc.assert(property, { numRuns: 300, seed: 1, endOnFailure: true }).then(
    () => false,
    () => true,
  );
}
