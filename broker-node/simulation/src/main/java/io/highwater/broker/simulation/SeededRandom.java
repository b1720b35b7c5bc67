package io.highwater.broker.simulation;

import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/// A deterministic `SecureRandom`, whose output depends only on the seed. It is not secure.
final class SeededRandom extends SecureRandom {
    private static final long serialVersionUID = 1;

    private final transient RandomGenerator random;

    SeededRandom(RandomGenerator random) {
        super(null, null);
        this.random = random;
    }

    @Override
    public void nextBytes(byte[] bytes) {
        random.nextBytes(bytes);
    }

    @Override
    public String getAlgorithm() {
        return "seeded";
    }
}
