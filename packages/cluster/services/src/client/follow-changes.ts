import { encodeData } from '../data.js';
import type { ServiceAnswer } from '../server/service-wire.js';
import { isNewCluster, ServiceError } from '../service-errors.js';
import type { Members } from './client-members.js';
import { answerIn } from './command-queue.js';
import type { Follow } from './member-link.js';
import { pauseAfter, unlessAborted } from './service-client-options.js';

/**
 * Goes through changes. It asks another member when the connection is lost, or when it was too slow for the first: what has
 * come by then is read before that.
 *
 * @param question returns what to ask next, after everything that was read
 * @throws ServiceError if the application refuses to go on
 */
export async function* followChanges(
  members: Pick<Members, 'link'>,
  question: () => unknown,
  end: AbortSignal,
): AsyncGenerator<unknown, void, undefined> {
  // Programs without types give the question itself.
  if (typeof question !== 'function')
    throw new ServiceError('bad-request', 'follow takes a function that returns the question.');
  for (let tries = 0; !end.aborted; tries += 1) {
    const asked = encodeData(question());
    const link = await unlessAborted(end, Promise.resolve(members.link())).catch((error: unknown) => {
      // In a new cluster, nobody knows what this one has read.
      if (isNewCluster(error)) throw error;
    });
    if (link !== undefined && !isOver(end)) {
      for await (const change of answersTo((hear) => link.follow(asked, hear), end)) {
        tries = 0;
        yield change;
      }
    }
    await unlessAborted(end, pauseAfter(tries)).catch(() => undefined);
  }
}

/** The client says that it has read so many bytes. The member sends some more than this before it waits for that. */
const reportEvery = 65_536;

/**
 * Goes through the answers to a request that has many, until the member has no more or the connection is lost.
 *
 * @param begin sends the request
 * @throws ServiceError if the member refuses to go on
 */
export async function* answersTo(
  begin: (hear: (answer: ServiceAnswer | undefined) => void) => Follow,
  end: AbortSignal,
): AsyncGenerator<unknown, void, undefined> {
  const come: (ServiceAnswer | undefined)[] = [];
  let wake = nothing;
  const stop = (): void => wake();
  end.addEventListener('abort', stop);
  const following = begin((answer) => {
    come.push(answer);
    wake();
  });
  let taken = 0;
  try {
    for (;;) {
      if (isOver(end)) return;
      if (come.length === 0) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
        continue;
      }
      const answer = come.shift();
      if (answer?.type !== 'result') return;
      yield answerIn(answer.body);
      taken += answer.body.length;
      if (taken < reportEvery) continue;
      following.taken(taken);
      taken = 0;
    }
  } finally {
    end.removeEventListener('abort', stop);
    following.end();
  }
}

/** It changes while the loop waits, which the compiler does not know. */
function isOver({ aborted }: AbortSignal): boolean {
  return aborted;
}

function nothing(): void {}
