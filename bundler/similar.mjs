// Orders functions so that gzip finds more repetitions. It looks back only 32 kB, so similar functions must be neighbours.

/** Two functions are similar if they share many sequences of this length. */
const SEQUENCE_BYTES = 6;
/** A sequence in more functions than this says little about any of them. */
const COMMON = 300;
const WINDOW_BYTES = 28_000;
/** Is added to each function's number of sequences, so that one chance match does not select a tiny function. */
const DAMPING = 20;

/**
 * Returns the indices of `bodies` in an order in which each is the one most similar to the window before it.
 * @param {Buffer[]} bodies
 */
export function similarOrder(bodies) {
  /** @type {Map<number, {holders: number[], inWindow: number}>} */
  const known = new Map();
  const sequences = bodies.map((body, index) => {
    const own = [];
    for (let at = 0; at + SEQUENCE_BYTES <= body.length; at++) {
      const key = body.readUIntLE(at, SEQUENCE_BYTES);
      const sequence = known.get(key) ?? { holders: [], inWindow: 0 };
      if (sequence.holders.length === 0) known.set(key, sequence);
      if (sequence.holders.at(-1) === index) continue;
      sequence.holders.push(index);
      own.push(sequence);
    }
    return own;
  });

  /** The number of each function's sequences that are in the window. */
  const shared = new Int32Array(bodies.length);
  /**
   * @param {number} index
   * @param {1 | -1} change Whether the function enters or leaves the window.
   */
  function count(index, change) {
    for (const sequence of sequences[index]) {
      const wasAbsent = sequence.inWindow === 0;
      sequence.inWindow += change;
      if ((wasAbsent || sequence.inWindow === 0) && sequence.holders.length <= COMMON) for (const holder of sequence.holders) shared[holder] += change;
    }
  }

  const weights = Float64Array.from(sequences, ({ length }) => 1 / (length + DAMPING));
  const left = [...bodies.keys()];
  const order = [];
  for (let oldest = 0, bytes = 0; left.length > 0; ) {
    const similarity = (/** @type {number} */ place) => shared[left[place]] * weights[left[place]];
    let best = 0;
    for (let place = 1; place < left.length; place++) if (similarity(place) > similarity(best)) best = place;
    const [next] = left.splice(best, 1);
    order.push(next);
    count(next, 1);
    for (bytes += bodies[next].length; bytes - bodies[order[oldest]].length > WINDOW_BYTES; oldest++) {
      count(order[oldest], -1);
      bytes -= bodies[order[oldest]].length;
    }
  }
  return order;
}
