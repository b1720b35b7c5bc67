package io.highwater.saga.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/// Decides what happens next in a simulated world.
interface Chooser {
    /// Returns a number from 0 to `options - 1`, where 0 is the choice without a fault.
    int choose(int options);

    /// Returns a seeded random chooser. The seed also sets how often the fault-free choice is forced: 10% to 90%.
    static Chooser random(long seed) {
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
        int ordinary = random.nextInt(1, 10);
        return options -> random.nextInt(10) < ordinary ? 0 : random.nextInt(options);
    }

    /// Enumerates every sequence of choices. Call [#next] after each run until it returns false.
    final class Exhaustive implements Chooser {
        private final List<int[]> path = new ArrayList<>();
        private int position;

        @Override
        public int choose(int options) {
            if (position == path.size()) {
                path.add(new int[] {0, options});
            }
            return path.get(position++)[0];
        }

        /// Advances to the next sequence, and returns false if none is left.
        boolean next() {
            position = 0;
            while (!path.isEmpty()) {
                var last = path.getLast();
                if (++last[0] < last[1]) {
                    return true;
                }
                path.removeLast();
            }
            return false;
        }
    }
}
