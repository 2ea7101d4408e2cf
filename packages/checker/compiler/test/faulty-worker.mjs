// Loads a model in a worker thread, with a planted fault.
import { newFrame, Trees } from '../dist/deltas/trees.js';
import { load as loadProgram } from '../dist/load-program.js';

const faults = {
  /** Reads of the first variable get the right answer, but are left out of the trees. */
  missingRead() {
    // oxlint-disable-next-line typescript/unbound-method -- called with its receiver
    const { read } = Trees.prototype;
    Trees.prototype.read = function (id) {
      const { frame } = this;
      if (id === 0 || id === 1) this.frame = newFrame(false);
      const answer = read.call(this, id);
      this.frame = frame;
      return answer;
    };
  },
  exit() {
    Trees.prototype.read = () => process.exit(7);
  },
  none() {},
};

export function load({ fault, ...programs }) {
  faults[fault]();
  return loadProgram(programs);
}
