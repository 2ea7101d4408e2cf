// Each way to name a model, in every front end.
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { assertConforms, assertEquivalent, openSpecification } from '@synod/conformance';
import { checkModel } from '@synod/explorer';
import { assertSchedules } from '@synod/schedules';
import { writeFiles } from '@synod/testing';
import { expect, it } from 'vitest';
import { all, everywhere, type Name, reducerRunners, runEverywhere } from './reducer-runners.js';
import { writeModule } from './runners.js';

const toggle = String.raw`VARIABLE x
Init == x = "off"
Toggle == x' = IF x = "off" THEN On ELSE "off"
Next == Toggle`;
const program = { next: (x) => (x === 'off' ? 'on' : 'off'), run: [{ type: 'Toggle' }, { type: 'Toggle' }] };
const plainModule = (): string => writeModule(`On == "on"\n${toggle}`);

const commands = new Set<Name>(['drive', 'validate', 'coverage', 'generate', 'types']);

function withLibrary() {
  const directory = writeFiles({ 'Names.tla': '---- MODULE Names ----\nOn == "on"\n====\n' });
  return { module: writeModule(`INSTANCE Names\n${toggle}`), directory };
}

it('libraries is the search path', async () => {
  const { module, directory } = withLibrary();
  const options = { libraries: [directory] };
  expect((await runEverywhere({ module, ...program }, options)).outcomes).toEqual(everywhere('passes'));
  expect((await checkModel(module, options)).verdict).toBe('holds');
});

it('a missing module names the option of a function, and the flag of a command', async () => {
  const { outcomes, errors } = await runEverywhere({ module: withLibrary().module, ...program });
  expect(outcomes).toEqual(everywhere('rejected'));
  for (const [name, { message }] of Object.entries(errors))
    expect(message.match(/--library|"libraries"/g), name).toEqual([
      commands.has(name as Name) ? '--library' : '"libraries"',
    ]);
});

it('cfg is the cfg file', async () => {
  const module = writeModule(`CONSTANT On\n${toggle}`);
  const cfg = join(dirname(module), 'other.cfg');
  writeFileSync(cfg, 'CONSTANTS a = a b = b On = "on" INIT Init NEXT Next');
  expect((await runEverywhere({ module, ...program }, { cfg })).outcomes).toEqual(everywhere('passes'));
  expect((await runEverywhere({ module, ...program })).outcomes).toEqual(everywhere('rejected'));
});

it.each([[['Togle']], [['Toggle(m)']], [['Toggle', 'Toggle']]])('events %j is an error', async (events) => {
  const { outcomes, errors } = await runEverywhere({ module: plainModule(), ...program }, { events });
  expect(outcomes).toEqual(everywhere('rejected'));
  for (const { message } of Object.values(errors)) expect(message).toContain('events: ');
});

it('maxStates bounds each search of the states', async () => {
  const subject = { module: plainModule(), ...program };
  expect((await runEverywhere(subject, { maxStates: 2 })).outcomes).toEqual(everywhere('passes'));
  // The others generate states on demand, and the commands have their own flags.
  expect((await runEverywhere(subject, { maxStates: 1 })).outcomes).toEqual({
    ...everywhere('passes'),
    ...all(['assertEquivalent', 'assertConforms', 'assertSchedules'], 'rejected'),
  });
});

it.each(['assertEquivalent', 'assertConforms', 'assertDriven', 'assertSchedules', 'validateTraces'])(
  '%s is inconclusive after timeoutMs',
  async (name) => {
    const run = (timeoutMs: number) =>
      reducerRunners[name]({ module: plainModule(), ...program }, { timeoutMs });
    await run(600_000);
    // The deadline may also interrupt the loading of the model.
    const codes = name === 'validateTraces' ? ['inconclusive', 'limit'] : ['inconclusive'];
    await expect(run(1e-6)).rejects.toMatchObject({ code: expect.toBeOneOf(codes) });
  },
);

it('an opened model is used, or the error says what to pass', async () => {
  const model = (await openSpecification({ spec: plainModule() })) as never;
  await reducerRunners.assertConforms({ module: model, ...program }, {});
  const refusals = [
    () => assertEquivalent(model, { initial: 0, reduce: () => 0 }),
    () => assertSchedules(model, () => {}),
    () => checkModel(model),
    () => assertConforms(model, { reset() {}, step() {}, observe: () => ({}) }, { events: ['Toggle'] }),
  ];
  for (const refusal of refusals)
    await expect(refusal()).rejects.toMatchObject({
      name: 'InputError',
      message: expect.stringMatching(/path/),
    });
});
