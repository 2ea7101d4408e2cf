import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { FaultError, PageWorker } from './ask-worker.js';
import type {
  Choice,
  Fault,
  FoundRun,
  Moment,
  OpenedModel,
  ReachNode,
  Refusal,
  SpecificationPlace,
} from './page-types.js';

/** All that the worker says of the state that somebody stands in. It comes bit by bit. */
export interface Surroundings extends Partial<Moment> {
  readonly refused?: readonly Refusal[];
  /** The values that can still be decided, now and after each step that may come. */
  readonly decidable?: readonly (readonly string[])[] | undefined;
  readonly reach?: readonly (readonly ReachNode[])[] | undefined;
}

/** A specification as somebody steps through it. */
export interface SteppedSpecification {
  readonly opened: OpenedModel | undefined;
  readonly fault: Fault | undefined;
  /** The states so far and those that were gone back from, each with the step that led to it. */
  readonly run: readonly Choice[];
  readonly at: number;
  readonly around: Surroundings;
  /** How the last search for a failure ended. */
  readonly found: FoundRun | undefined;
  readonly go: (at: number) => void;
  readonly take: (choice: Choice) => void;
  /** Takes steps by their labels, from the beginning. */
  readonly follow: (path: readonly string[]) => void;
  readonly search: () => void;
}

/** Opens a specification, and asks the worker for what can be said of the state that somebody is in. */
export function useSpecification(
  place: SpecificationPlace,
  keep: (place: SpecificationPlace) => void,
): SteppedSpecification {
  const worker = useRef(new PageWorker());
  const [opened, setOpened] = useState<OpenedModel>();
  const [fault, setFault] = useState<Fault>();
  const [{ run, at }, setRun] = useState<{ run: readonly Choice[]; at: number }>({ run: [], at: 0 });
  const [found, setFound] = useState<FoundRun>();
  const { ask, tried } = useTried(worker.current, setFault);
  const follow = async (model: OpenedModel, way: Way): Promise<void> => {
    const steps = await followed(worker.current, model, way);
    setRun({ run: steps, at: steps.length - 1 });
  };
  const search = async (model: OpenedModel): Promise<void> => {
    const failure = await ask('failure');
    setFound(failure);
    if (failure.labels !== undefined) await follow(model, { path: failure.labels });
  };
  useEffect(() => {
    setFound(undefined);
    // The last model may be one that never answers.
    const { isBusy } = worker.current;
    if (isBusy) worker.current.stop();
    tried(async () => {
      const model = await ask('open', place.source).catch((error: unknown) => {
        if (isBusy) setRun({ run: [], at: 0 });
        throw error;
      });
      setOpened(model);
      setFault(undefined);
      await (place.find === true ? search(model) : follow(model, place));
    });
  }, [place]);
  useEffect(() => () => worker.current.stop(), []);
  const state = run[at];
  const around = useSurroundings(state, { ask, tried });
  useLayoutEffect(() => {
    if (state !== undefined) keep({ source: place.source, path: pathOf(run.slice(0, at + 1)) });
  }, [state]);
  return {
    opened,
    fault,
    run,
    at,
    around,
    found,
    go: (next) => setRun({ run, at: next }),
    take: (choice) => setRun({ run: [...run.slice(0, at + 1), choice], at: at + 1 }),
    follow: (path) => opened && tried(() => follow(opened, { path })),
    search: () => opened && tried(() => search(opened)),
  };
}

/** The answers about a state. Those about another one are never shown with it, however late they come. */
function useSurroundings(state: Choice | undefined, { ask, tried }: Tried): Surroundings {
  const [known, setKnown] = useState<Surroundings & { readonly of?: Choice }>({});
  useLayoutEffect(() => {
    if (state === undefined) return undefined;
    let isLeft = false;
    setKnown({ of: state });
    const add = (more: Surroundings): boolean => {
      if (!isLeft) setKnown((now) => ({ ...now, ...more }));
      return !isLeft;
    };
    tried(async () => {
      const moment = await ask('moment', state.to);
      if (!add(moment) || !add({ refused: await ask('refused', state.to) })) return;
      const decidable = await ask('decidable', [state.to, ...moment.next.map(({ to }) => to)]);
      if (add({ decidable })) add({ reach: await ask('reach', state.to) });
    });
    return () => {
      isLeft = true;
    };
  }, [state]);
  return known.of === state ? known : {};
}

interface Tried {
  readonly ask: PageWorker['ask'];
  /** Does something, and shows what is wrong with what somebody has given. */
  readonly tried: (work: () => Promise<void>) => void;
}

function useTried(worker: PageWorker, setFault: (fault: Fault) => void): Tried {
  return {
    ask: (name, ...given) => worker.ask(name, ...given),
    tried(work) {
      void work().catch((error: unknown) => {
        if (!(error instanceof FaultError)) throw error;
        setFault(error.fault);
      });
    },
  };
}

/** The steps of a run by their labels, as an address has them. */
export function pathOf(run: readonly Choice[]): readonly string[] {
  return run.map(({ label, to, place = 0 }) => {
    if (label === '') return String(to);
    return place === 0 ? label : `${label}~${place}`;
  });
}

type Way = Pick<SpecificationPlace, 'path' | 'states'>;

/** Takes steps by their labels as far as they are possible, from the initial state of that number, or else the first. */
async function followed(
  worker: PageWorker,
  { initial }: OpenedModel,
  { path: [first, ...labels], states }: Way,
): Promise<readonly Choice[]> {
  const isMeant = ({ state }: Choice, index: number): boolean =>
    Object.entries(states?.[index] ?? {}).every(([name, value]) => state[name] === value);
  const start = initial.find((one) => (states === undefined ? String(one.to) === first : isMeant(one, 0)));
  const run = [start ?? initial[0]].filter((one) => one !== undefined);
  for (const [index, label] of labels.entries()) {
    const last = run.at(-1);
    const [name, place = '0'] = label.split('~');
    const { next } = last === undefined ? { next: [] } : await worker.ask('moment', last.to);
    const step = next.filter((one) => one.label === name && isMeant(one, index + 1))[Number(place)];
    if (step === undefined) break;
    run.push(step);
  }
  return run;
}
